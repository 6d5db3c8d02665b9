# With these values the stack is sound. Changing one plants a mistake.
image: debian:bookworm-slim
storeImage: debian:bookworm-slim
readiness: true
livenessAsksStore: false
claim: true
minAvailable: 1
variant: correct # of front.pl
