import { Scroll } from './Scroll.tsx'

interface TextTableProps {
  readonly label: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | number)[])[]
}

/** The text form of a picture, as a table of plain cells. */
export const TextTable = ({ label, columns, rows }: TextTableProps) => (
  <Scroll label={label}>
    <table class="picture-table">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            {row.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </Scroll>
)
