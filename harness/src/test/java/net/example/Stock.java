package net.example;

/** Code under another package root than the tests that call it. */
public final class Stock {
  private Stock() {}

  public static void take(int amount) {
    assert amount > 0 : "a negative amount";
  }
}
