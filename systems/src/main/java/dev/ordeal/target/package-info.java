/**
 * The built-in targets for systems of others, with one package below this one for each system. They
 * use only what a target in a user's jar can use.
 */
package dev.ordeal.target;
