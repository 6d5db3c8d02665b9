package org.example.till;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Keeps charges in memory: {@code add X}, {@code once X}, {@code list} and {@code time}. */
public final class Ledger {
  private Ledger() {}

  /** Listens at a host and a port. */
  public static void main(String[] arguments) throws Exception {
    List<String> charges = new ArrayList<>();
    Lines.serve(
        new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])),
        line -> {
          String[] words = line.split(" ", 2);
          if (words[0].equals("add") || (words[0].equals("once") && !charges.contains(words[1]))) {
            charges.add(words[1]);
          }
          return line.equals("time") ? "" + System.currentTimeMillis() : String.join(" ", charges);
        });
  }
}
