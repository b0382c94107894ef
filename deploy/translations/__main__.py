import sys

from deploy.translations import unmarked_words

sys.exit("\n".join(unmarked_words.find_problems()) or None)
