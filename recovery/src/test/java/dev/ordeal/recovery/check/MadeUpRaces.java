package dev.ordeal.recovery.check;

import dev.ordeal.recovery.check.MadeUpApplication.Fate;
import dev.ordeal.recovery.check.MadeUpApplication.Step;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests of a made-up application that reads before it writes, with at most one race. */
final class MadeUpRaces {
  private final Trait trait;
  private final MadeUpApplication application;
  private final Map<String, Integer> likes = new HashMap<>();
  private final Map<String, Integer> cache = new HashMap<>();
  private final Deque<Runnable> awaitingLock = new ArrayDeque<>();
  private int likesWithoutAuthor;

  MadeUpRaces(Trait trait, MadeUpApplication application) {
    this.trait = trait;
    this.application = application;
  }

  /** Returns the life of a note: it is created, liked, read, deleted, and read again. */
  List<Step> tests(int run) {
    String path = " /notes/n" + run;
    return List.of(
        new Step("POST" + path, "201"),
        new Step("PATCH" + path, "200"),
        new Step("GET" + path, "200"),
        new Step("DELETE" + path, "200"),
        new Step("GET" + path, "404"));
  }

  void serve(String line, Consumer<String> then) {
    String[] words = line.split(" ", -1);
    if (trait != Trait.LOCKS_ROWS && !(trait == Trait.WRITES_BACK && words[0].equals("GET"))) {
      serve(words[0], words[1], then);
      return;
    }
    awaitingLock.add(() ->
        serve(
            words[0],
            words[1],
            answer -> {
              awaitingLock.remove();
              Optional.ofNullable(awaitingLock.peek()).ifPresent(Runnable::run);
              then.accept(answer);
            }));
    if (awaitingLock.size() == 1) {
      awaitingLock.element().run();
    }
  }

  private void serve(String method, String note, Consumer<String> then) {
    if (method.equals("PATCH")
        && likes.containsKey(note)
        && trait.isAnyOf(Trait.SHOWS_HALF_MADE_LIKE, Trait.COMMITS_WHOLE_LIKE)) {
      like(note, then);
    } else if (method.equals("GET") && likes.containsKey(note) && likesWithoutAuthor > 0) {
      then.accept("500 no author");
    } else if (method.equals("GET") && cache.containsKey(note)) {
      then.accept(shown(cache.get(note)));
    } else if (application.call("SELECT * FROM notes") != Fate.ANSWERED) {
      then.accept("503 unavailable");
    } else {
      Optional<Integer> read = Optional.ofNullable(likes.get(note));
      application.afterReply(() -> act(method, note, read, then));
    }
  }

  private void like(String note, Consumer<String> then) {
    boolean isAtomic = trait == Trait.COMMITS_WHOLE_LIKE;
    if ((isAtomic && application.call("BEGIN") != Fate.ANSWERED)
        || application.call("INSERT INTO likes") != Fate.ANSWERED) {
      then.accept("503 unavailable");
      return;
    }
    likesWithoutAuthor += isAtomic ? 0 : 1;
    application.afterReply(() -> {
      likesWithoutAuthor -= isAtomic ? 0 : 1;
      if (application.call("INSERT INTO authors") != Fate.ANSWERED
          || (isAtomic && application.call("COMMIT") != Fate.ANSWERED)) {
        then.accept("503 unavailable");
        return;
      }
      cache.remove(note);
      likes.computeIfPresent(note, (_, count) -> count + 1);
      application.afterReply(() -> then.accept("200 {}"));
    });
  }

  private void act(String method, String note, Optional<Integer> read, Consumer<String> then) {
    boolean hasChanged = !read.equals(Optional.ofNullable(likes.get(note)));
    if (read.isPresent() == method.equals("POST")) {
      then.accept(read.isPresent() ? "409 taken" : "404 missing");
    } else if (method.equals("GET")) {
      if (trait == Trait.WRITES_BACK) {
        likes.putIfAbsent(note, read.orElseThrow());
      } else if (!hasChanged || trait == Trait.CACHES_OLD_DATA) {
        cache.put(note, read.orElseThrow());
      }
      then.accept(shown(read.orElseThrow()));
    } else if (hasChanged && !ignoresConflict(method, note)) {
      then.accept(
          trait == Trait.FAILS_ON_CONFLICT && method.equals("POST")
              ? "500 duplicate key"
              : "409 conflict");
    } else if (application.call(method.equals("DELETE") ? "DELETE FROM notes" : "UPDATE notes")
        != Fate.ANSWERED) {
      then.accept("503 unavailable");
    } else {
      cache.remove(note);
      if (method.equals("DELETE")) {
        likes.remove(note);
      } else {
        likes.put(note, read.map(count -> count + 1).orElse(0));
      }
      application.afterReply(() -> then.accept(method.equals("POST") ? "201 {}" : "200 {}"));
    }
  }

  /** Two deletions that both succeed do no harm, so every one of these applications allows that. */
  private boolean ignoresConflict(String method, String note) {
    return switch (method) {
      case "POST" -> trait == Trait.TAKES_NAME_TWICE;
      case "PATCH" -> trait == Trait.LOSES_UPDATE && likes.containsKey(note);
      default -> true;
    };
  }

  private static String shown(int count) {
    return "200 {\"likes\": %s}".formatted(count);
  }
}
