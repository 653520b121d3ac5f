"""One ZIP file with stored runs, their versions and a citation."""
