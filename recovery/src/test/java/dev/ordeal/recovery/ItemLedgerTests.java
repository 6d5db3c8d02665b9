package dev.ordeal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ItemLedgerTests {
  private static RecoveryResult judge(ItemLedger ledger, OptionalInt mentions) {
    return new OutcomeRule(false, false)
        .judge(Evidence.of(Optional.of(ledger.count(mentions, 0)), new GracefulStops(0)));
  }

  @Test
  void only_accepted_items_can_be_lost_and_any_can_be_doubled_in_any_format() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 500; round++) {
      List<String> formats =
          List.of(
              "%s\n",
              "{\"id\":%s,\"url\":\"/orders/%<s\"},", "<li>o-%s, %<s.txt, x%<sy, 1%<s</li>");
      int mentions = 1 + random.nextInt(formats.size());
      ItemLedger ledger = new ItemLedger();
      StringBuilder list = new StringBuilder();
      int lost = 0;
      int doubled = 0;
      for (int id = ItemLedger.FIRST_ID; id < ItemLedger.FIRST_ID + 8; id++) {
        int times = random.nextInt(5) == 0 ? random.nextInt(3) : 1;
        ledger.written(id);
        if (id % 2 == 0) {
          ledger.accepted(id, 0);
          lost += times == 0 ? 1 : 0;
        }
        doubled += times == 2 ? 1 : 0;
        list.append(formats.get(mentions - 1).formatted(id).repeat(times));
      }
      List.of(list.toString(), list.toString(), "all have expired").forEach(ledger::listed);

      RecoveryResult result = judge(ledger, OptionalInt.of(mentions));

      assertThat(result.outcome())
          .isEqualTo(lost > 0 ? Outcome.LOST : doubled > 0 ? Outcome.DOUBLED : Outcome.RECOVERED);
      assertThat(result.wrongItems()).isEqualTo(lost > 0 ? lost : doubled);
      assertThat(judge(ledger, OptionalInt.empty()).wrongItems()).isEqualTo(lost);
    }
  }

  @Test
  void a_look_up_that_fails_shows_no_loss_and_hides_none() {
    int id = ItemLedger.FIRST_ID;
    ItemLedger ledger = new ItemLedger();
    for (int each : List.of(id, id + 1)) {
      ledger.written(each);
      ledger.accepted(each, 0);
    }

    ledger.lookedUp(List.of(id, id + 1), Optional.of("timed out"));
    assertThat(judge(ledger, OptionalInt.of(1)).wrongItems()).isZero();
    assertThat(ledger.lookUpError()).contains("timed out");

    ledger.lookedUp(List.of(id + 1), Optional.empty());
    assertThat(judge(ledger, OptionalInt.of(1)).words())
        .contains("1 of 2 accepted items", "such as " + (id + 1));
  }
}
