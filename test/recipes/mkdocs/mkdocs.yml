site_name: Raft
site_url: https://YOUR-SITE/
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
extra_javascript:
  - path: https://YOUR-HOST/etcd-scope.js
    defer: true
  - https://YOUR-HOST/etcd-run.js
markdown_extensions:
  - pymdownx.highlight: { linenums: true }
  - pymdownx.superfences
