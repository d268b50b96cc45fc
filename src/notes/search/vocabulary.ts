/** Reduces questions and bundled texts to common stems, so that “the master dies” finds “the leader crashes”. */
import { memoize } from '../../base/structures/memoize';
import { keywordsOf, splitWords, stem } from './words';

/** Words that say nothing about the subject of a question. */
const FILLERS = new Set(
  `about actually also am any anyone anything aren been being best but can cannot cons could did didn differ
  difference doesn don even ever exactly example explain get gets getting go goes going got had handle handles
  happen happens has have he her here his if into isn its just like look looks make makes may mean means might
  much must my need our please possible pros purpose really scenario she should so some someone something
  sometimes still such t than that their them then there these they think thinks this those though us use used
  using was way ways we were where whether which while who will won work works would you your будет бы был была
  было быть вообще все где делать если есть еще же за зачем какая какие какой когда кто ли меня мне может можно
  мой мы надо но нужен нужна нужно нужны он она они почему произойдет происходит работает так такой то хотя чем я`.split(
    /\s+/,
  ),
);

/** The words with which a question asks for a difference or a cost. */
const WEIGHING_STEMS = new Set(
  `vs versus differ difference different compare comparison better worse faster slower cost pay price downside drawback
  advantage disadvantage tradeoff pros cons отличается отличие разница сравнение лучше хуже быстрее медленнее цена
  стоит недостатки преимущества плюсы минусы`
    .split(/\s+/)
    .map(stem),
);

/**
 * Each line has a word of the notes, followed by its everyday synonyms and its Russian equivalents. These are single
 * words of general use. The names of topics belong in media/topics.
 */
const SYNONYMS = `
  leader master лидер мастер ведущий
  follower slave standby ведомый фолловер слейв
  replica реплика
  node узел узлы нода
  server сервер
  datacenter region датацентр цод регион
  client клиент
  user customer people пользователь
  coordinator координатор
  shard шард секция партиция
  crash die dies died dying killed упал упадет падает падение умер
  failure fail outage сбой отказ
  restart reboot перезапуск перезагрузка
  pause freeze frozen froze пауза завис
  block stuck hang stall
  lose lost loss disappear vanish gone потеря потерять теряются пропал пропадает исчез исчезает
  delete deletion erase удалить удаление удаленный удалять
  reappear resurrect revive zombie вернуться возвращается воскресает
  stale outdated устаревший неактуальный
  twice duplicate double дважды дубликат дубль
  concurrent simultaneous одновременно конкурентный параллельный
  charge bill payment pay paid списать списание платеж оплата
  rollback undo undone revert откат
  backwards backward назад
  reload refresh
  accurate accuracy precise точность
  tolerate survive
  route discover locate найти
  replicate propagate
  choose chosen pick decide выбрать
  diverge disagree расходятся
  uneven unfair unbalanced unevenly неравномерный
  overwrite overwritten overwrote перезаписать затирает
  byzantine malicious lie lying врет
  acknowledge confirm ack подтверждение подтвержденный
  write wrote written запись записи записать писать
  read чтение читать прочитать
  see saw seen visible видеть вижу видит видно
  send sent отправить
  update обновление обновить обновил
  add adding added добавить добавление
  move перенос перемещение переезжают
  wait ждать ждет ожидание
  retry resend повтор повторный ретрай
  request запрос
  response reply ответ
  message сообщение
  order порядок порядке
  slow медленный тормозит
  delay задержка
  lag отстает отставание
  load traffic нагрузка
  overload перегрузка перегружен
  network сеть
  clock часы часов
  time время времени
  key ключ
  value значение
  data данные
  file файл
  disk диск
  power питание
  cache кэш кеш
  lock блокировка
  transaction транзакция
  counter счетчик
  money деньги
  account счет
  cart basket корзина
  shopping покупка покупок
  comment комментарий
  doctor врач доктор
  booking reservation reserve бронирование забронировать забронировали
  delivery доставка
  queue очередь
  election выборы
  vote голос голосование
  question вопрос
  index индекс
  log журнал лог
  name username имя логин
  same identical одинаковый
  different разный
  upgrade deploy deployment деплой
  commit коммит фиксация
  timeout таймаут
  agree договориться договариваются
  worker воркер
  majority большинство
  own свой собственный
  old старый
  new новый
  two два две двух
  both оба обе
  after после
  before раньше
  not не`;

/** Phrases that mean one word of `SYNONYMS`. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/\b(?:c(?:omes?|ame|oming) )?back (?:online|up)\b/gi, 'restart'],
  [/\bprimary\b(?! key)/gi, 'leader'],
  [/\bsecondar(?:y|ies)\b(?! ind)/gi, 'follower'],
  [/\bdata cent(?:re|er)s?\b/gi, 'datacenter'],
  [/\bc(?:omes?|ame|oming) back\b/gi, 'reappear'],
  [/\b(?:go|goes|went|going) down\b/gi, 'crash'],
  [/\broll(?:s|ed)? back\b/gi, 'rollback'],
  [/\bat the same time\b/gi, 'concurrent'],
  [/\b(?:two times|more than once)\b/gi, 'twice'],
  [/\bout of date\b/gi, 'stale'],
  [/\btime[sd] out\b/gi, 'timeout'],
];

const MAX_CACHED_STEMS = 20_000;
const cachedStem = memoize(stem, MAX_CACHED_STEMS);
let synonyms: ReadonlyMap<string, string> | undefined;

export function contentStems(text: string): string[] {
  const common = (synonyms ??= readSynonyms());
  return keywordsOf(PHRASES.reduce((result, [phrase, word]) => result.replace(phrase, word), text))
    .filter((word) => !FILLERS.has(word) && !/^\d+(?:m?s)?$/.test(word))
    .map((word) => common.get(cachedStem(word)) ?? cachedStem(word));
}

/** Whether a query asks for a difference or a cost. “Compare-and-set” is a term. */
export function asksToWeigh(query: string): boolean {
  return splitWords(query.replace(/compare.and.\w+/i, '')).some((word) => WEIGHING_STEMS.has(cachedStem(word)));
}

/** Returns the words of a query that name its subject. */
export function subjectOfQuery(query: string): string {
  return keywordsOf(query)
    .filter((word) => !FILLERS.has(word) && !WEIGHING_STEMS.has(cachedStem(word)))
    .join(' ');
}

function readSynonyms(): Map<string, string> {
  const lines = SYNONYMS.trim()
    .split('\n')
    .map((line) => line.trim().split(' ').map(stem));
  return new Map(lines.flatMap(([first, ...others]) => others.map((other) => [other, first!] as const)));
}
