"""Made-up data: `manage.py seed_demo`, and the people who keep talking in `make run LIVELY=1`."""
