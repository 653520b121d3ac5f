"""What a run says first: the answer to its title, the law, and whether the file expected it."""
