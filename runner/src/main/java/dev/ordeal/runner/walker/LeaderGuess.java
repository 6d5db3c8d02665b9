package dev.ordeal.runner.walker;

/** Guesses the leader from recent traffic, because asking the nodes would change the trial. */
final class LeaderGuess {
  private static final double FADING = 0.95;

  private final double[] traffic;
  private int leader;

  LeaderGuess(int nodes) {
    traffic = new double[nodes];
  }

  void noteMessage(int from, int to) {
    for (int node = 0; node < traffic.length; node++) {
      traffic[node] = FADING * traffic[node] + (node == from || node == to ? 1 : 0);
    }
    if (traffic[from] > traffic[leader]) {
      leader = from;
    }
  }

  boolean leads(int node) {
    return node == leader;
  }
}
