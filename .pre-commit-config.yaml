# The steps of `make check`, with the tools of .venv. Install: .venv/bin/pre-commit install
repos:
  - repo: local
    hooks:
      - { id: check-format, name: format, entry: make --silent check-format, language: system, pass_filenames: false, always_run: true }
      - { id: check-lint, name: lint, entry: make --silent check-lint, language: system, pass_filenames: false, always_run: true }
      - { id: check-names, name: names, entry: make --silent check-names, language: system, pass_filenames: false, always_run: true }
      - { id: check-types, name: types, entry: make --silent check-types, language: system, pass_filenames: false, always_run: true }
      - { id: check-imports, name: import contracts, entry: make --silent check-imports, language: system, pass_filenames: false, always_run: true }
      - { id: check-migrations, name: migrations, entry: make --silent check-migrations, language: system, pass_filenames: false, always_run: true }
      - { id: check-secrets, name: secrets, entry: make --silent check-secrets, language: system, pass_filenames: false, always_run: true }
      - { id: check-protos, name: generated protos, entry: make --silent check-protos, language: system, pass_filenames: false, always_run: true }
      - { id: check-translations, name: translations, entry: make --silent check-translations, language: system, pass_filenames: false, always_run: true }
      - { id: check-manual, name: manual, entry: make --silent check-manual, language: system, pass_filenames: false, always_run: true }
