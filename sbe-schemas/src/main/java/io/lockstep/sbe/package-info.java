/**
 * The parts of the protocol that SBE schemas cannot express: the event stream's geometry, its hash chain, and feature
 * levels. The codecs are generated into the subpackages.
 */
package io.lockstep.sbe;
