package dev.ordeal.targetapi.stdio;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The neighbours that each node is told in the workload {@code broadcast}. They are a hint only.
 */
enum Topology {
  /** Rows of a square, each node with its neighbours above, below and beside it. */
  GRID,
  /** A chain. */
  LINE,
  /** A tree in which each node has two children. */
  TREE,
  /** The same as {@link #TREE}. */
  TREE2,
  /** A tree with three children each. */
  TREE3,
  /** A tree with four children each. */
  TREE4,
  /** All nodes are neighbours. */
  TOTAL;

  /** Returns the neighbours of each node. */
  Map<String, Object> of(List<String> nodes) {
    Map<String, Object> neighbours = new LinkedHashMap<>();
    for (int node = 0; node < nodes.size(); node++) {
      List<String> own = new ArrayList<>();
      for (int other = 0; other < nodes.size(); other++) {
        if (other != node && areNeighbours(Math.min(node, other), Math.max(node, other), nodes)) {
          own.add(nodes.get(other));
        }
      }
      neighbours.put(nodes.get(node), own);
    }
    return neighbours;
  }

  private boolean areNeighbours(int low, int high, List<String> nodes) {
    return switch (this) {
      case GRID -> {
        int side = (int) Math.ceil(Math.sqrt(nodes.size()));
        yield high - low == side || (high - low == 1 && high % side != 0);
      }
      case LINE -> high - low == 1;
      case TREE, TREE2 -> (high - 1) / 2 == low;
      case TREE3 -> (high - 1) / 3 == low;
      case TREE4 -> (high - 1) / 4 == low;
      case TOTAL -> true;
    };
  }
}
