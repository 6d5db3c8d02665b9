package dev.ordeal.report.search;

import java.util.List;

/**
 * The requests of a run in which a copy has overlapped them, and the orders that were tried.
 *
 * @param heldCall the number of the copy's call whose reply was held, from 1
 * @param during the requests of the tests that began while it was held
 * @param hasLastWaited whether the last of those ended only after the reply was released
 * @param later the requests that followed, up to the one that shows the harm
 */
public record OverlapHistory(
    Request copy,
    int heldCall,
    List<Request> during,
    boolean hasLastWaited,
    List<Request> later,
    List<Alone> orders) {
  /**
   * A request with its answer and its calls.
   *
   * @param isWrong whether its answer shows the harm
   */
  public record Request(String name, String answer, boolean isWrong, List<String> calls) {}

  /**
   * A run in which the copy was sent alone.
   *
   * @param place such as {@code after PUT /notes/*}
   * @param request the request of the tests that shows the harm in an overlap
   */
  public record Alone(
      String place, String answerToCopy, String request, String answer, boolean haveTestsPassed) {}
}
