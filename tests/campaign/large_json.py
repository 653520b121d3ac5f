"""Time and memory of reading 20,000 and 200,000 records of JSON and of JSON lines, each in a process of its own.

python tests/campaign/large_json.py
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path


def record(number):
    return json.dumps(
        {
            "applicationNumber": f"{number + 1:09}",
            "applicationDate": "2019-06-19",
            "expiryDate": "2029-06-19",
            "status": "REGISTERED",
            "niceClasses": [25, number % 45 + 1],
            "wordMarkSpecification": {"verbalElement": f"KELVOR {number}"},
            "applicants": [{"identifier": str(number), "name": f"Aurora {number}"}],
        }
    )


def main():
    for name, start, between, end in (("a.json", '{"trademarks": [', ",", "]}"), ("a.jsonl", "", "\n", "")):
        for count in (20_000, 200_000):
            with tempfile.TemporaryDirectory() as folder:
                path = Path(folder, name)
                with path.open("w") as file:
                    file.writelines((between if at else start) + record(at) for at in range(count))
                    file.write(end)
                command = [sys.executable, "-m", "ipchain", "import", str(path), "--office", "EM"]
                with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
                    said = process.stdout.read().splitlines()[0]
                    used = os.wait4(process.pid, 0)[2]
                print(f"{name}: {used.ru_utime + used.ru_stime:.1f} s of CPU, {used.ru_maxrss >> 10} MiB; {said}")


if __name__ == "__main__":
    main()
