"""The Python names that the manual documents. A release after 0.5.0 makes no others public."""

import inspect
import pkgutil
import re
from enum import Enum
from importlib import import_module

from ipchain.version import PACKAGE
from tests.support.released.public_types import (
    CONSTRUCTOR,
    RESULT,
    SPECIAL_METHODS,
    describe_members,
    is_function,
    list_parameters,
)

NOT_FOR_USERS = ("architecture.md", "decisions.md", "recipes.md", "testing.md")


def read_manual():
    pages = sorted((PACKAGE.parent / "docs").rglob("*.md"))
    return "\n".join(page.read_text(encoding="utf-8") for page in pages if page.name not in NOT_FOR_USERS)


def list_module_names(module_name):
    """List what `automodule` documents: the module's `__all__`, or else its own definitions that have a docstring."""
    module = import_module(module_name)
    if hasattr(module, "__all__"):
        return module.__all__
    definitions = {name: value for name, value in vars(module).items() if callable(value)}
    return [name for name, value in definitions.items() if value.__module__ == module_name and value.__doc__]


def find_documented_names(manual):
    """Find what the reference lists or an example imports, each as `module:name`."""
    pairs = re.findall(r"(?m)^\.\. auto(?:class|exception|function):: ([\w.]+)\.(\w+)", manual)
    for module in re.findall(r"(?m)^\.\. automodule:: (\S+)", manual):
        pairs += [(module, name) for name in list_module_names(module)]
    for module, names in re.findall(r"(?m)^ *from (ipchain[\w.]*) import (\([^)]*|[\w, ]+)", manual):
        pairs += [(module, name) for name in re.findall(r"(\w+)(?: as \w+)?", names)]
    return sorted({f"{module}:{name}" for module, name in pairs if not name.startswith("_")})


def is_documented_member(owner, name, manual):
    """Return whether the reference shows this member of a documented class, or a page names it in code."""
    if name in (CONSTRUCTOR, RESULT, *SPECIAL_METHODS):
        return True

    member = getattr(owner, name, None)
    if isinstance(member, Enum):
        return True

    function = getattr(member, "fget", None) or getattr(member, "func", None) or getattr(member, "__func__", member)
    if is_function(function) and inspect.getdoc(member):
        return True

    class_entry = " ".join([*list_parameters(owner), owner.__doc__ or ""])
    return name in re.findall(r"\w+", class_entry) or re.search(rf"{name}(?<=[.`]{name})\b", manual) is not None


def describe_documented_types(manual):
    """Map each documented name to its documented members. A class is not public merely because one of them gives it."""
    owners = {name: pkgutil.resolve_name(name) for name in find_documented_names(manual)}
    members_by_owner = {name: {} for name in owners}
    for owner_name, owner in owners.items():
        for name, member in describe_members(owner).items():
            if is_documented_member(owner, name, manual):
                classes = [kind for kind in member.classes if pkgutil.resolve_name(kind) in owners.values()]
                members_by_owner[owner_name][name] = member._replace(classes=classes)
    return members_by_owner
