"""Practical Byzantine fault tolerance (Castro & Liskov, OSDI 1999). `member` lists the parts."""
