"""Archives: one ZIP file with stored runs, their versions and a citation. Read `manifest` first."""
