package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkerMemoryTests {
  private static final long MIB = 1 << 20;
  private static final long HEAP = 400 * MIB;

  private final WorkerMemory memory = new WorkerMemory(1024 * MIB);

  @Test
  void a_large_worker_stays_until_it_has_grown_by_a_gibibyte() {
    assertThat(memory.isUsedUp(2000 * MIB, 0, HEAP)).isFalse();
    assertThat(memory.isUsedUp(3000 * MIB, 0, HEAP)).isFalse();
    assertThat(memory.isUsedUp(3100 * MIB, 0, HEAP)).isTrue();
  }

  @Test
  void workers_may_grow_more_where_each_core_has_more_memory() {
    assertThat(WorkerMemory.mostGrowth(8192 * MIB, 8)).isEqualTo(1024 * MIB);
    assertThat(WorkerMemory.mostGrowth(16384 * MIB, 4)).isEqualTo(2048 * MIB);
    assertThat(WorkerMemory.mostGrowth(65536 * MIB, 2)).isEqualTo(3072 * MIB);
  }

  @Test
  void a_worker_goes_before_its_heap_is_full() {
    assertThat(memory.isUsedUp(500 * MIB, 190 * MIB, HEAP)).isFalse();
    assertThat(memory.isUsedUp(500 * MIB, 210 * MIB, HEAP)).isTrue();
  }
}
