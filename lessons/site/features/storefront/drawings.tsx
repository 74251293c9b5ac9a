/** The drawings on the shop's page: its products, and the icon of the browser's error page. */
import type { JSX } from 'preact'

const Teapot = (): JSX.Element => (
  <svg viewBox="0 0 64 48" aria-hidden="true">
    <ellipse cx="32" cy="44" rx="19" ry="2" fill="#0002" />
    <path d="M46 21c13-5 14 15-1 15" fill="none" stroke="#1f6f63" stroke-width="3.5" />
    <path d="M18 37C8 35 11 24 4 18l5-1c5 3 4 9 10 9z" fill="#1f6f63" />
    <path d="M23 16h18c11 6 11 21 1 27H22c-10-6-10-21 1-27z" fill="#2f9a85" />
    <path d="M23 16c2-7 16-7 18 0z" fill="#1f6f63" />
    <circle cx="32" cy="9" r="2.5" fill="#e3ae4c" />
    <path d="M15 31q17 6 34 0" fill="none" stroke="#fdf3dc" stroke-width="2" />
    <path d="M20 26q1-4 5-6" fill="none" stroke="#fff8" stroke-width="2" stroke-linecap="round" />
  </svg>
)

const Cup = (): JSX.Element => (
  <svg viewBox="0 0 64 48" aria-hidden="true">
    <ellipse cx="32" cy="42" rx="21" ry="3.5" fill="#b4502f" />
    <path d="M45 25c11-2 9 11-3 11" fill="none" stroke="#b4502f" stroke-width="3" />
    <path d="M17 22h30c0 12-5 19-11 19h-8c-6 0-11-7-11-19z" fill="#e07850" />
    <ellipse cx="32" cy="22" rx="15" ry="3" fill="#7a4420" stroke="#fdf3dc" stroke-width="1.5" />
    <path
      d="M27 15c-4-4 3-6 0-10M36 15c-4-4 3-6 0-10"
      fill="none"
      stroke="#a8957c"
      stroke-width="1.5"
      stroke-linecap="round"
    />
  </svg>
)

const Tin = (): JSX.Element => (
  <svg viewBox="0 0 64 48" aria-hidden="true">
    <ellipse cx="32" cy="44" rx="16" ry="2" fill="#0002" />
    <rect x="19" y="12" width="26" height="32" rx="3" fill="#e3ae4c" />
    <rect x="18" y="7" width="28" height="8" rx="2" fill="#a87620" />
    <circle cx="32" cy="29" r="9.5" fill="#fdf3dc" />
    <path d="M27 34c-2-8 3-11 10-10 1 7-2 12-10 10z" fill="#4d8f3a" />
    <path d="m26 35 8-8" stroke="#fdf3dc" />
  </svg>
)

export const PRODUCT_DRAWINGS = [Teapot, Cup, Tin] as const

export const BrokenPage = (): JSX.Element => (
  <svg viewBox="0 0 32 36" aria-hidden="true">
    <path d="M4 2h16l8 8v24H4zM20 2v8h8M11 16v3M21 16v3M11 28q5-6 10 0" />
  </svg>
)
