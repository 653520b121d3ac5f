"""The pytest plugin that collects scenarios as tests. Nothing else imports this package. Read `plugin` first."""
