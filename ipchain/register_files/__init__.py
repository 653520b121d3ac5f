"""Readers of the files in which offices keep their registers: tables, workbooks, XML and JSON.

Read `reading` first.

| module | job |
| --- | --- |
| archives | folders, ZIP and gzip files, within limits |
| decoding | text in a code page, as Unicode |
| delimited, tables, workbook, xml_records | each format as records of named fields |
| xml_paths, xml_codes, xml_rows | where the XML standards put a fact, what their codes mean, what a record says |
| nested, paths, guessing | JSON and other XML: its records, the value at a path, what a place probably holds |
| places, doubts, owner_places, owner_points | what the unread places and the texts of owners leave open |
| open_points | one refusal for all of it, with a guess; `mappings/` settles it for some offices |
| publications | the kind codes of patent documents |
| columns, statuses | the usual names of columns and states |
| totals | the rows that only read like a total |
| joining | one record from the rows and tables that share its number |
| cells, dates, parties, particulars | the value of one field, or why it has none |
| reading | the rights that are taken, and the records that are refused |
| row_counts | what became of each row |
| plain_table, plain_reading, plain_cells | the table in which a user corrects an import: writing, reading, its cells |
| plain_dealings | its cells for licences, pledges, priority claims and basic marks |
| refused_rows, plain_refusals | its rows for refused records, and how they stay refused until corrected |
| garbled_names | names that a legacy encoding has damaged |
| number_formats | what a workbook shows for a number |
| st96 | the other way: a register as WIPO ST.96 |
"""
