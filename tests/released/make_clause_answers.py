"""Write the missing answers in `clause_cases/`, with the code of the release that introduced their edition.

From the repository's root: `PYTHONPATH=CHECKOUT:. python tests/released/make_clause_answers.py`.
Remove `tests/` from that checkout first: otherwise its cases are read instead of these.
"""

import json

from ipchain.rights.clauses import NEWEST_EDITION
from tests.support.released.clause_cases import CASE_FILES, compute_answer, get_answer_file

if __name__ == "__main__":
    for clause, case_file in CASE_FILES.items():
        answer_file = get_answer_file(clause)
        is_for_this_release = f"law: {NEWEST_EDITION}" in case_file.read_text(encoding="utf-8").splitlines()
        if is_for_this_release and not answer_file.exists():
            answer_file.write_text(json.dumps(compute_answer(clause), indent=2) + "\n", encoding="utf-8")
