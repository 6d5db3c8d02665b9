claim: false
