/** The reasons that kubefold adds to a proxy's error page or to a client's error, in Chinese. */
import { type Patterns, phrasebook, type Translate } from './phrasebook.ts'

const SENTENCES: Patterns = {
  '404: no Ingress rule matches {}': '没有匹配{}的 Ingress 规则',
  '404: no route matches {}': '没有匹配{}的路由',
  '404: no listener on port {} matches host {}': '端口{}上没有匹配主机名{}的监听器',
  '{n}: redirected to {}': '已重定向到{2}',
  '401: a valid user name and password are required': '需要有效的用户名和密码',
  '403: {} is in the denied source range': '{}在被拒绝的来源地址范围内',
  '403: {} is not in the allowed source range': '{}不在允许的来源地址范围内',
  '413: the request body is larger than proxy-body-size ({})': '请求体超过了 proxy-body-size（{}）',
  '500: route {} has no backend': '路由{}没有后端',
  '502: {} does not serve HTTPS': '{}不提供 HTTPS',
  '502: {} refused the connection': '{}拒绝了连接',
  '502: {} is unreachable': '{}不可达',
  '{n}: there is no Service {}': 'Service {2}不存在',
  '{n}: the Service {} has no port {}': 'Service {2}没有端口{3}',
  '503: the Service {} has no endpoint that is ready': 'Service {}没有就绪的端点',
  '504: {} did not answer': '{}没有应答',
  '{} (the simulation has no internet)': '模拟环境无法访问互联网',
  '{} (you did not allow the request)': '你没有允许这个请求',
  '{} (the browser blocked the request or could not connect. Open the URL in a tab, and paste its text into a file)':
    '浏览器拦截了请求，或者无法连接。请在新标签页中打开这个 URL，再把内容粘贴到文件里',
}

export const translateRequestFailure: Translate = phrasebook(SENTENCES, {})
