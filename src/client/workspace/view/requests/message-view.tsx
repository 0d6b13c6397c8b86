import type { HttpHeaders } from '../../../../domain/http.ts';
import { formatBody } from '../../requests/format.ts';

/** The headers of a message, in the order in which they came, and its body. */
export function MessageView({ headers, body }: { headers: HttpHeaders; body: string }) {
  return (
    <>
      {headers.length > 0 && (
        <dl class="message-headers">
          {headers.map(([name, value], index) => (
            <div key={index} data-header={name.toLowerCase()}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
      {body !== '' && <pre class="value">{formatBody(body, headers)}</pre>}
    </>
  );
}
