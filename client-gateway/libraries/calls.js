'use strict';

const dns = require('dns');
const fs = require('fs');
const { dependencies } = require('./package.json');

const TIMEOUT_MS = 30000;

// Resolve no name but localhost, regardless of a library's default URLs.
const lookup = dns.lookup;
dns.lookup = (host, ...rest) => {
  if (host === '127.0.0.1' || host === 'localhost') return lookup(host, ...rest);
  return rest.pop()(new Error(`${host} is not this machine`));
};

/** Counts the calls of one library, and reports each failure. */
class Calls {
  constructor(library) {
    this.library = `${library} ${dependencies[library]}`;
    this.made = 0;
    this.failed = 0;
  }

  /** Makes a call with a timeout and checks its response. Returns the response; an empty object after a failure. */
  async make(name, work, isRight = (answer) => answer !== undefined) {
    this.made++;
    let timer;
    const late = new Promise((_, reject) => {
      timer = setTimeout(() => reject(new Error('no answer')), TIMEOUT_MS);
    });
    try {
      const answer = await Promise.race([work(), late]);
      if (!isRight(answer)) throw new Error(`wrong answer ${JSON.stringify(answer)}`);
      return answer;
    } catch (error) {
      this.failed++;
      const reason = error.response ? error.response.data : error.body || error.error || error.message;
      console.log(`${this.library}: ${name}: ${JSON.stringify(reason).slice(0, 500)}`);
      return {};
    } finally {
      clearTimeout(timer);
    }
  }

  end() {
    console.log(`${this.library}: ${this.made} calls made, ${this.made - this.failed} passed`);
    process.exit(this.failed > 0 ? 1 : 0);
  }
}

const [gateway, keyFile] = process.argv.slice(2);
const [key, secret] = fs.readFileSync(keyFile, 'utf8').trim().split(':');
const some = (list) => list.length > 0;

module.exports = { Calls, gateway, key, secret, some };
