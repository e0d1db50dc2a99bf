// The token dialog.
import {needsToken} from './api.js';
import {byId, fill} from './dom.js';

export class TokenDialog {
  #dialog = /** @type {HTMLDialogElement} */ (byId('token-dialog'));

  /** @param {Api} api @param {() => void} entered */
  constructor(api, entered) {
    this.api = api;
    const input = /** @type {HTMLInputElement} */ (byId('token'));
    byId('token-open').onclick = () => this.ask('Tests and changes require the agent’s token.');
    byId('token-cancel').onclick = () => this.#dialog.close();
    byId('token-form').onsubmit = (event) => {
      event.preventDefault();
      api.token = input.value.trim();
      input.value = '';
      this.#dialog.close('entered');
      entered();
    };
  }

  /** @param {string} reason @returns {Promise<boolean>} whether one was entered */
  ask(reason) {
    const dialog = this.#dialog;
    if (!dialog.open) {
      fill(byId('token-reason'), reason);
      dialog.returnValue = '';
      dialog.showModal();
    }
    return new Promise((resolve) =>
      dialog.addEventListener('close', () => resolve(!!dialog.returnValue), {once: true}));
  }

  askAfterRefusal() {
    return this.ask(this.api.token ? 'The agent did not accept that token.'
      : 'The agent requires a token.');
  }

  /**
   * Tries the request before prompting, because a proxy may supply the token.
   * @template T @param {() => Promise<T>} request
   */
  async authorized(request) {
    for (;;) {
      try {
        return await request();
      } catch (error) {
        if (!needsToken(error) || !await this.askAfterRefusal()) throw error;
      }
    }
  }
}
