"""Find the ids of releases up to 0.8.0 in a text. Those that are ordinary words, such as `model`, are left out."""

import re

OLD_IDS = """
    time_to_final time_to_everywhere time_to_reply office_lag final_entries messages_per_final bytes_per_final
    wire_bytes_per_final messages_per_decision bytes_per_decision wire_bytes_per_decision busy_share catch_up_time
    refused_share weakest_link same-ledger nothing-lost one-order registers-agree-after-faults signed-by-its-office
    no-final-without-quorum one-leader only-liars-accused faults-strike keys-end-in-time true-dates taken-once
    old-answer final-without-quorum relay_again open_for knew_of same_ledger ranks_from min_liars --liars --draw
    --surprises --rings --worlds
""".split()  # noqa: SIM905 - a list would take a line for each
_ID = re.compile(rf"(?<![\w-])(?:{'|'.join(OLD_IDS)})(?![\w-])", re.ASCII)


def find_ids(text):
    return set(_ID.findall(text))
