# Trials that failed in earlier nightly runs. ordeal nightly repeats them first and updates
# this file: an entry that passes often enough is removed. You may delete entries yourself.
regressions: []
