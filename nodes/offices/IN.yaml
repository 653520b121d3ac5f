# An illustrative model of one office (Office of the Controller General of Patents, Designs and Trade Marks), made from public sources for simulation.
# Not a statement by the office, not legal advice, no legal effect. How to read and correct it: nodes/README.md.
code: IN
name: IP India
names:
  en: Office of the Controller General of Patents, Designs and Trade Marks
  fr: Office du Contrôleur général des brevets, des dessins et modèles et des marques
  es: Oficina del Contralor General de Patentes, Diseños y Marcas
  ru: Управление Генерального контролера по патентам, образцам и товарным знакам
  ar: مكتب المراقب العام للبراءات والتصاميم والعلامات التجارية
  zh: 印度专利外观设计商标管理总局
machine_made: [fr, es, ru, ar, zh]
known_as: [CGPDTM, India]
city: Mumbai
latitude: 19.0760
longitude: 72.8777
time_zone: Asia/Kolkata
region: asia

registers:
  trade-mark:
    opposition:
      mode: {value: pre, source: Trademark Angel on opposition, as_of: 2026-11-23, confidence: secondary,
        note: undated page}
      window: {value: 4 months, source: Trademark Angel on opposition, as_of: 2026-11-23, confidence: secondary,
        note: undated page}
    protection:
      term: {value: 10 years, source: General knowledge, as_of: 2026-11-23, confidence: unverified}
      renewable: {value: yes, source: General knowledge, as_of: 2026-11-23, confidence: unverified}
      grace: {value: 6 months, source: Paris Convention Art. 5bis, as_of: 1958-10-31, confidence: inferred,
        note: the least that members must give; national law not read}
  patent:
    opposition:
      mode: {value: post, source: General knowledge, as_of: 2026-11-23, confidence: unverified,
        note: opposition before grant exists too}
      window: {value: 12 months, source: General knowledge, as_of: 2026-11-23, confidence: unverified}
    protection:
      term: {value: 20 years, source: TRIPS Art. 33, as_of: 1995-01-01, confidence: inferred,
        note: the least that members must give; national law not read}
      renewable: {value: no, source: General knowledge, as_of: 2026-11-23, confidence: unverified}
  design:
    opposition:
      mode: {value: none, source: General knowledge, as_of: 2026-11-23, confidence: unverified}
    protection:
      term: {value: 10 years, source: SS Rana on Indian designs, as_of: 2026-11-23, confidence: secondary,
        note: 'then one period of 5 years; the model repeats the first term, up to the most; undated page'}
      renewable: {value: yes, source: SS Rana on Indian designs, as_of: 2026-11-23, confidence: secondary,
        note: undated page}
      grace: {value: 6 months, source: Paris Convention Art. 5bis, as_of: 1958-10-31, confidence: inferred,
        note: the least that members must give; national law not read}
      most: {value: 15 years, source: SS Rana on Indian designs, as_of: 2026-11-23, confidence: secondary,
        note: undated page}

licence:
  recordable: {value: yes, source: Mondaq on Indian trade mark licensing, as_of: 2026-11-23, confidence: secondary,
    note: 'registered user, optional; undated page'}
  effect: {value: declaratory, source: General knowledge, as_of: 2026-11-23, confidence: unverified,
    note: permitted use without entry is recognised}
  exclusivity_blocks: {value: no, source: General knowledge, as_of: 2026-11-23, confidence: unverified,
    note: no such rule read}

transfer:
  effect: {value: third_party, source: General knowledge, as_of: 2026-11-23, confidence: unverified}

madrid:
  ib_licence_effect: {value: no, source: WIPO Madrid licence page, as_of: 2026-11-23, confidence: verified,
    note: declared that the entry has no effect here; undated page}
  ib_licence_opt_out: {value: by_declaration, source: WIPO Madrid licence page, as_of: 2026-11-23, confidence: verified,
    note: undated page}

representation:
  required_if: {value: non_resident, source: General knowledge, as_of: 2026-11-23, confidence: unverified,
    note: address for service}
