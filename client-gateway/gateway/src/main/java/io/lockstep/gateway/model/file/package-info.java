/** The encoding of the read model's file. Each class of the model saves and loads itself with it. */
package io.lockstep.gateway.model.file;
