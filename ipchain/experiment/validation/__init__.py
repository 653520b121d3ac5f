"""Published measurements of consensus protocols, repeated with ours. `catalogue` lists them."""
