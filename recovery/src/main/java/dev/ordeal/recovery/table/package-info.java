/**
 * Fills a recovery table. Each cell, broken call and first start is a {@code Question}. The {@code
 * TableMachine} makes all decisions without any I/O, and a {@code TableRun} carries them out on the
 * copies of a {@code Place}.
 */
package dev.ordeal.recovery.table;
