claim: true
