# The commands for developers. They install what they need into .venv; PYTHON names the interpreter.

# .python-version is not 3.15 because orjson has no wheel for it on systems as old as Debian 12.
PYTHON_VERSION := $(shell cat .python-version)
PYTHON ?= $(shell python$(PYTHON_VERSION) -c '' 2>/dev/null && echo python$(PYTHON_VERSION) || echo python3)
PORT ?= 8000
TOPOLOGY ?= one
REDIS ?= one
BIN := .venv/bin

# For `make load`.
MIX ?= locustfile
HOST ?= http://127.0.0.1:$(PORT)
USERS ?= 50
SPAWN_RATE ?= 10
DURATION ?= 30s

PROTOC = PATH="$(CURDIR)/$(BIN):$$PATH" $(BIN)/python -m grpc_tools.protoc \
	-Igrpc_services/generated=grpc_services/protos grpc_services/protos/*.proto
EXPORT = $(BIN)/python -m uv export --quiet --locked --no-header --no-emit-project
CHAOS = $(BIN)/python -m pytest --ds settings.test_embedded -q -p no:cacheprovider --full --chaos-seed $(or $(SEED),1) \
	$(if $(FAULTS),--chaos-faults "$(FAULTS)")
CHAOS_OF_PROCESSES = $(BIN)/python -m deploy.services install \
	&& exec $(CHAOS) tests/chaos/test_chaos.py --chaos-seconds $(DURATION) --chaos-redis $(REDIS)
CHAOS_OF_HOSTS = exec $(BIN)/python -m deploy.hosts run $(OWN_FILES) -- \
	$(CHAOS) tests/chaos/test_hosts.py --chaos-hosts 3
OWN_FILES = $(if $(FILES),--files "$(FILES)")
DJHTML = git ls-files -z '*.html' | xargs -0 $(BIN)/python -m djhtml --tabwidth 2

NEW_ENOUGH = { $(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 14))' 2>/dev/null || { \
	echo "$(PYTHON) is missing or older than Python 3.14: install it (docs/operations/python.md) or name another: make PYTHON=/path/to/python3.14 ..." >&2; exit 1; }; }

CHECKS = check-format check-lint check-names check-types check-imports check-migrations check-secrets check-protos check-translations check-manual

.PHONY: help run test test-system test-clients chaos fuzz pictures services services-stop stack stack-stop stack-restart stack-status stack-logs \
	hosts hosts-stop format check $(CHECKS) audit-deps protos translations requirements load bench bench-peers profile
.DEFAULT_GOAL := help

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' Makefile

run: .venv/base ## serve everything in one process without servers (PORT=8000; LIVELY=1 keeps the demo's people talking; LINK_PREVIEWS=on fetches linked pages)
	@exec $(BIN)/python manage.py serve --port $(PORT)

test: .venv/dev ## run the guide's tests and the core tests on the four servers (APP=tweets or all; FULL=1 runs all tests, or PART=browser of them; COVERAGE=1)
	@exec $(BIN)/python -m deploy.test $(if $(APP),--app "$(APP)") $(if $(FULL),--full) $(if $(PART),--part "$(PART)") $(if $(COVERAGE),--coverage)

test-system: .venv/dev ## run the tests of browsers, proxies, processes, stored formats and embedded backends (COVERAGE=1)
	@exec $(BIN)/python -m deploy.test --system $(if $(FULL),--full) $(if $(COVERAGE),--coverage)

test-clients: .venv/dev ## run third-party software: the tests of toot and Mastodon.py, megalodon, and Fedify and pasture as peers; needs npm and port 3000
	@$(BIN)/python -m deploy.services install-clients
	@exec $(BIN)/python -m pytest --ds settings.test_embedded -q -s --full tests/clients

chaos: DURATION = 600
chaos: .venv/dev ## kill, pause and cut off processes under load, and check that nothing is lost (SEED=1, DURATION=600, REDIS=cluster, HOSTS=3)
	@case "$(HOSTS)" in ""|1|3) ;; *) echo "HOSTS must be 1 or 3" >&2; exit 1;; esac
	@$(if $(filter 3,$(HOSTS)),$(CHAOS_OF_HOSTS),$(CHAOS_OF_PROCESSES))

services: ## start PostgreSQL, Redis, RabbitMQ and Elasticsearch for the tests
	@$(NEW_ENOUGH) && exec $(PYTHON) -m deploy.services start

services-stop: ## stop these servers; keeps their data in .services/
	@$(NEW_ENOUGH) && exec $(PYTHON) -m deploy.services stop

stack: .venv/dev ## run the whole system as many processes (TOPOLOGY=one, services or databases; REDIS=cluster; PORT=8000)
	@exec $(BIN)/python -m deploy.stack start --topology $(TOPOLOGY) --redis $(REDIS) --port $(PORT)

stack-stop: .venv/dev ## stop the stack; keeps its data
	@exec $(BIN)/python -m deploy.stack stop

stack-restart: .venv/dev ## restart the processes of the stack in turn: no request fails
	@exec $(BIN)/python -m deploy.stack restart

stack-status: .venv/dev ## show the state and pid of each process of the stack
	@exec $(BIN)/python -m deploy.stack status

stack-logs: .venv/dev ## follow the logs of all processes of the stack
	@exec $(BIN)/python -m deploy.stack logs

hosts: .venv/dev ## run the site on three hosts, which are network namespaces; needs root (FILES=a changed copy of deploy/hosts/files)
	@exec $(BIN)/python -m deploy.hosts start $(OWN_FILES)

hosts-stop: .venv/dev ## remove the three hosts and their data
	@exec $(BIN)/python -m deploy.hosts stop

fuzz: .venv/dev ## send generated requests to every call and check the answers against the schema (EXAMPLES=200, SEED)
	@exec $(BIN)/python -m pytest --ds settings.test_embedded tests/boundaries/test_contract.py -s --full \
		--examples $(or $(EXAMPLES),200) --fuzz-seed $(or $(SEED),$$(date +%s))

pictures: .venv/dev ## take the README's pictures of the pages, in Chromium
	@$(BIN)/python -m pytest --ds settings.test_embedded -q --full tests/browser/test_pictures.py
	@cp var/screenshots/home.jpg var/screenshots/thread.jpg var/screenshots/phone.jpg docs/pictures/

format: .venv/dev ## format the Python code, and indent the templates
	$(BIN)/python -m ruff format .
	$(DJHTML)

check: $(CHECKS) ## everything but the tests: format, lint, names, types, imports, migrations, secrets, protos, translations, manual

check-format: .venv/dev
	$(BIN)/python -m ruff format --check .
	$(DJHTML) --check
	@! git --no-pager grep -nE '.{121}' -- '*.html' || { echo "break these lines: they have over 120 characters" >&2; exit 1; }

check-lint: .venv/dev
	$(BIN)/python -m ruff check .

check-names: .venv/dev
	@git ls-files -z '*.py' ':!tests' ':!*/migrations/*' ':!*/generated/*' | xargs -0 $(BIN)/python -m deploy.check_names

check-types: .venv/dev
	$(BIN)/python -m mypy .

check-imports: .venv/dev
	$(BIN)/lint-imports

check-migrations: .venv/dev
	ENV_FILE= $(BIN)/python manage.py makemigrations --check --dry-run

check-secrets: .venv/dev
	@git ls-files -z | xargs -0 $(BIN)/detect-secrets-hook --no-verify --baseline .secrets.baseline

check-protos: .venv/dev
	@fresh=$$(mktemp -d) && trap 'rm -rf "$$fresh"' EXIT \
	&& $(PROTOC) --python_out=$$fresh --grpc_python_out=$$fresh --mypy_out=quiet:$$fresh --mypy_grpc_out=quiet:$$fresh \
	&& for file in $$fresh/grpc_services/generated/*; do \
		cmp "$$file" "grpc_services/generated/$${file##*/}" \
		|| { echo "grpc_services/generated is stale: run make protos" >&2; exit 1; }; \
	done && echo "grpc_services/generated is up to date"

check-translations: .venv/dev
	$(BIN)/python -m deploy.translations

check-manual: .venv/dev
	$(BIN)/python -m mkdocs build --strict

audit-deps: .venv/dev ## look for known vulnerabilities in all packages (asks pypi.org)
	$(BIN)/python -m uv tool run pip-audit@2.10.1 --strict --no-deps --disable-pip -r requirements/dev.txt

protos: .venv/dev ## generate grpc_services/generated from grpc_services/protos
	$(PROTOC) --python_out=. --grpc_python_out=. --mypy_out=quiet:. --mypy_grpc_out=quiet:.

translations: .venv/dev ## update and compile the catalogues in twitter_project/locale, and list their gaps (ADD=it begins a language)
	@$(BIN)/python -m deploy.translations --update $(if $(ADD),--add "$(ADD)")

requirements: .venv/dev ## resolve the dependencies of pyproject.toml into uv.lock, and write requirements/*.txt from it
	$(BIN)/python -m uv lock
	$(EXPORT) --no-default-groups -o requirements/base.txt
	$(EXPORT) -o requirements/dev.txt

load: .venv/dev ## put a mixed load on a running server (HOST, USERS, SPAWN_RATE, DURATION; MIX=hour plays members' ordinary hour)
	@exec $(BIN)/python -m locust -f tests/locust-tests/$(MIX).py --headless --only-summary \
		--host $(HOST) --users $(USERS) --spawn-rate $(SPAWN_RATE) --run-time $(DURATION)

bench: .venv/dev ## measure each part against its baseline on this machine (ONLY=main for the main rows, within 15 minutes; ONLY=fanout for one row)
	@exec $(BIN)/python -m benchmarks $(ONLY)

bench-peers: .venv/dev ## measure this system beside others (ONLY=home or stream)
	@exec $(BIN)/python -m benchmarks.peers $(ONLY)

profile: .venv/dev ## draw a flame graph (TARGET=feed, home, mastodon_home, post, likes, media, notify, indexing, fanout, relay or search)
	@exec $(BIN)/python -m benchmarks --profile $(or $(TARGET),feed)

# Each step leaves a file in .venv, so make skips it the next time.

# Its name has the version, so that an older environment is replaced.
.venv/made-3.14:
	@$(NEW_ENOUGH)
	@$(PYTHON) -c 'import ensurepip, venv' 2>/dev/null || { \
		echo "$(PYTHON) cannot create a virtual environment; on Debian, run as root: apt-get install -y python3-venv" >&2; exit 1; }
	@echo "creating .venv ..."
	@$(PYTHON) -m venv --clear .venv
	@touch $@

.venv/base: .venv/made-3.14 requirements/base.txt
	@$(BIN)/python -m deploy.python_packages --compile requirements/base.txt
	@touch $@

.venv/dev: .venv/base requirements/dev.txt
	@$(BIN)/python -m deploy.python_packages requirements/dev.txt
	@touch $@
