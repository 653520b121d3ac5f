# The same checks as `make lint` and the fast tests, with the tools of .venv and nothing fetched.
repos:
  - repo: local
    hooks:
      - id: lint
        name: format, style, types, layers
        entry: make --no-print-directory lint
        language: system
        pass_filenames: false
      - id: test
        name: fast tests
        entry: make --no-print-directory test
        language: system
        pass_filenames: false
