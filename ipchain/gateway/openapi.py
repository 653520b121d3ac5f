"""The OpenAPI file of a gateway, made from its routes and the table of acts."""

import inspect
import re
from functools import cache
from typing import Any

from msgspec import json

from ipchain.gateway.acts import Registers, form_of, rules_of
from ipchain.gateway.refusals import PROBLEM, Problem
from ipchain.gateway.routes import PARAMETERS, REQUIRED, ROUTES, Route
from ipchain.rights.actions import VERBS
from ipchain.version import VERSION


@cache
def openapi(registers: Registers, *, reads_need_token: bool) -> dict[str, Any]:
    """The document for a network of these offices."""
    forms = {verb: form_of(verb, registers) for verb in VERBS}
    answers = (kind for route in ROUTES for kind in route.answers.values() if kind)
    types = [Problem, *answers, *forms.values(), *PARAMETERS.values()]
    references, schemas = json.schema_components(types, ref_template="#/components/schemas/{name}")
    schema_of: dict[Any, Any] = {None: {"type": "string"}, **dict(zip(types, references, strict=True))}

    def operation(route: Route, name: str, body: Any) -> dict[str, Any]:
        content = {media: {"schema": schema_of[kind]} for media, kind in route.answers.items()}
        problem = {"description": "An error.", "content": {PROBLEM: {"schema": schema_of[Problem]}}}
        in_path = [
            {"name": one, "in": "path", "required": True, "schema": {"type": "string", "minLength": 1}}
            for one in re.findall(r"{(\w+):path}", route.path)
        ]
        others = [
            {"name": one, "in": "header" if one[0].isupper() else "query", "required": one in REQUIRED}
            | {"schema": schema_of[PARAMETERS[one]]}
            for one in route.parameters
        ]
        described: dict[str, Any] = {
            "operationId": name,
            "description": inspect.getdoc(route.handle),
            "parameters": in_path + others,
            "security": [{"token": []}] if route.takes or reads_need_token else [],
            "responses": {"2XX": {"description": "The answer.", "content": content}, "default": problem},
        }
        sent = {"required": True, "content": {route.takes: {"schema": schema_of[body]}}}
        return {"post": {**described, "requestBody": sent}} if route.takes else {"get": described}

    paths: dict[str, Any] = {}
    for route in ROUTES:
        if "{verb}" in route.path:
            paths |= {route.path.format(verb=verb): operation(route, verb, form) for verb, form in forms.items()}
        else:
            paths[route.path.replace(":path", "")] = operation(route, route.handle.__name__, None)
    for verb, form in forms.items():
        schemas[form.__name__] |= {"description": str(VERBS[verb].__doc__).partition(".")[0] + ".", **rules_of(verb)}
    about = "One office of a network of ipchain. Simulated law, no legal effect."
    return {
        "openapi": "3.1.0",
        "info": {"title": "ipchain gateway", "version": VERSION, "description": about},
        "paths": paths,
        "components": {"schemas": schemas, "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}},
    }
