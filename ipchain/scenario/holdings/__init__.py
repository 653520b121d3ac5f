"""Existing rights: an office's files are read, and their rights enter the ledger of a scenario.

| module | job |
| --- | --- |
| archives | folders, ZIP and gzip files, within limits |
| tables, workbook, xml_records | each format as records of named fields |
| columns, statuses | the usual names of columns and states |
| joining | one record from the rows and tables that share its number |
| cells, dates | the value of one field, or why it has none |
| reading | the rights that are taken, and the records that are refused |
| names | what rights and parties are called on the ledger |
| section, loading | the key `holdings` of a scenario, and its references |
"""
