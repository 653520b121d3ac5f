"""Archives: one ZIP file with stored runs, their versions and a citation.

Read `manifest` first: it defines the layout.

`command` is `ipchain archive`, for which `writing` packs the runs and the files of `citation`.
`reproduce` is `ipchain run ARCHIVE`, for which `reading` verifies and unpacks them.
"""
