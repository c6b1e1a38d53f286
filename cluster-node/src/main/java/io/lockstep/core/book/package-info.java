/** Order books, stop order books and their off-heap records. Nothing here changes a balance. */
package io.lockstep.core.book;
