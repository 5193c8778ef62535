/** Writes named symbols, subscripts and superscripts as plain Unicode text. */

/**
 * Reads a table in which each character follows its names.
 * @param {string} table
 */
export const named = (table) =>
  new Map(
    [...table.matchAll(/([\w,]+) (\S)/g)].flatMap(([, names, symbol]) =>
      names.split(',').map((name) => [name, symbol]),
    ),
  );

/** Stands for a line break that the author asked for. In a caption it is a space. */
export const LINE_BREAK = '\u2028';

/**
 * Hides punctuation from the lexer.
 * @param {string} text
 */
export const escaped = (text) =>
  text.replace(/[\\`*_~[\]<>&=^$\u2028]/g, (character) => `&#${character.charCodeAt(0)};`);

/** By their names in HTML and in TeX. */
export const SYMBOLS =
  named(`amp & lt < gt > quot " apos ' ndash – mdash — hellip,ldots,dots,cdots … bull,bullet • lsquo ‘
  rsquo ’ ldquo “ rdquo ” bdquo „ laquo « raquo » iexcl ¡ iquest ¿ szlig ß copy © reg ® trade ™ sect § euro € deg °
  micro µ check,checkmark ✓ frac12 ½ frac14 ¼ sup2 ² sup3 ³ minus − times × divide,div ÷ middot,sdot,cdot ·
  plusmn,pm ± le,leq ≤ ge,geq ≥ ne,neq ≠ asymp,approx ≈ sim ∼ equiv ≡ ll ≪ gg ≫ prop,propto ∝ infin,infty ∞ sum ∑
  prod ∏ radic,sqrt √ isin,in ∈ notin ∉ cup ∪ cap ∩ subset ⊂ subseteq ⊆ emptyset ∅ forall ∀ exists ∃ land ∧ lor ∨
  neg ¬ mid | lceil ⌈ rceil ⌉ lfloor ⌊ rfloor ⌋ langle ⟨ rangle ⟩ rarr,to,rightarrow → larr,gets,leftarrow ← uarr ↑
  darr ↓ harr,leftrightarrow ↔ rArr,Rightarrow,implies ⇒ hArr,iff ⇔ alpha α beta β gamma γ delta δ
  epsilon,varepsilon ε eta η theta θ kappa κ lambda λ mu μ nu ν pi π rho ρ sigma σ tau τ phi,varphi φ chi χ psi ψ
  omega ω zeta ζ xi ξ ell ℓ hbar ℏ partial ∂ nabla ∇ int ∫ oplus ⊕ otimes ⊗ wedge ∧ vee ∨ lnot ¬ setminus ∖
  bot,perp ⊥ top ⊤ prec ≺ preceq ⪯ succ ≻ succeq ⪰ sqcup ⊔ sqsubseteq ⊑ supset ⊃ supseteq ⊇ mapsto ↦ circ ∘ ast ∗
  star ⋆ prime ′ simeq ≃ parallel ∥ vert,lvert,rvert | vdots ⋮ Leftarrow ⇐ Leftrightarrow ⇔ longrightarrow ⟶
  varnothing ∅ Psi Ψ Gamma Γ Delta Δ Theta Θ Lambda Λ Pi Π Sigma Σ Phi Φ Omega Ω diamond,Diamond,lozenge,loz ◇
  Box,square □ lbrace { rbrace } Vert,lVert,rVert ‖`);
const ACCENTS = named('uml \u0308 acute \u0301 grave \u0300 circ \u0302 tilde \u0303 cedil \u0327 ring \u030a');
const SCRIPTS = {
  '^': ['0123456789+-=()nki', '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿᵏⁱ'],
  _: ['0123456789+-=()aehijklmnoprstuvx', '₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ'],
};

/**
 * Returns undefined for an entity that is not in the table.
 * @param {string} name Without the ampersand and the semicolon.
 */
export function entity(name) {
  if (name.startsWith('#')) {
    const code = Number(`0${name.slice(1)}`);
    return code <= 0x10ffff
      ? String.fromCodePoint(code)
          .toWellFormed()
          .replace(/\p{Cc}/u, ' ')
      : undefined;
  }
  if (/^(nb|en|em|thin)sp$/.test(name)) return '\u00a0';
  const accent = ACCENTS.get(name.slice(1));
  return SYMBOLS.get(name) ?? (accent && (name[0] + accent).normalize());
}

/** @param {string} term */
export const grouped = (term) => (/^([\d.]+|\p{L})[^\p{L}\p{P}\p{S}\s]*$/u.test(term) ? term : `(${term})`);

/**
 * Writes a superscript or a subscript, with its mark if Unicode lacks one of its characters.
 * @param {'^' | '_'} mark
 * @param {string} text
 */
export function script(mark, text) {
  const [plain, small] = SCRIPTS[mark];
  const characters = [...text].map((character) => small[plain.indexOf(character)]);
  return characters.every(Boolean) ? characters.join('') : mark + grouped(text);
}
