/**
 * Apache Ratis as a system to test. It is a library, so its nodes run a small server of our own, in
 * {@code dev.ordeal.target.ratis.node}. Read first: {@link dev.ordeal.target.ratis.RatisTarget}.
 */
package dev.ordeal.target.ratis;
