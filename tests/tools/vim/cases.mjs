// @ts-check
// Key sequences that must do the same in the page's editor as in Vim. After a change, run `node tests/tools/vim/record.mjs`.

const POD = "kind: Pod\nmetadata:\n  name: web\n\nspec:\n  containers:\n  - name: Web\n    image: repo/nginx:1.27";

/** Each line of `keys` is one case. @type {{name: string, path?: string, rc?: string, text: string, keys: string}[]} */
const GROUPS = [
  {
    name: "shifting",
    text: POD,
    keys: String.raw`
      >>
      3>>.
      jVjjj>
      jVj2>
      jVj>..u
      GVkk<.
      5G>G
      >ip
      vj>
      Vj>gv>
      :set sw=4<CR>Vj>
      :set sw=0 ts=3<CR>>>
      :set sw=4 sr<CR>3G>>
      :set noet ts=4<CR>G>>
      :2,3><CR>
      :2>> 2<CR>
      :%<<CR>
      Vj:><CR>
      <C-v>jjI  <Esc>
      5G<C-v>3jI# <Esc>
      <C-v>4jI#<Esc>
      <C-v>jjI##<Esc>u
      <C-v>jI#<Esc>5G0.
      <C-v>jj$A,<Esc>
      6G0<C-v>jjld
      l<C-v>jD
      :set sw=4<CR>l<C-v>j>
      A<C-t><C-t><C-d>x<Esc>`,
  },
  {
    name: "lines",
    text: POD,
    keys: String.raw`
      Gdd
      Gddp
      GddggP
      5GdG
      dG
      GVkyGp
      Gyyp
      jddp
      $xx
      wD
      dw.
      Gccx<Esc>
      Gkcjx<Esc>
      jVjcx<Esc>
      3GVcx<Esc>
      3Gwwcwdb<Esc>u
      A x<C-w>y<Esc>
      :3<CR>
      :99<CR>
      :2,3d<CR>
      :5,$d<CR>
      :%d<CR>
      :2,3y<CR>Gp
      :7,8t.<CR>
      :7,8co$<CR>
      :2,3m0<CR>
      :m+1<CR>
      :$m1<CR>
      :1,3j<CR>
      :/spec/;+1d<CR>
      :1d|$d<CR>
      :g/name/d<CR>
      :g/name/d<CR>u
      :g/^$/d<CR>
      :v/name/d<CR>
      :g/^/m0<CR>
      :g/name/s/web/db/<CR>
      :g/name/norm A!<CR>0
      :2,3norm! I#<CR>0
      :%sort<CR>gg
      qaA!<Esc>jq2@a`,
  },
  {
    name: "searching",
    text: POD,
    keys: String.raw`
      /name<CR>n
      /name<CR>nn
      ?name<CR>N
      /web<CR>n
      /Web\c<CR>
      :set ic<CR>/web<CR>n
      :set ic scs<CR>/Web<CR>
      /\d\+\.\d<CR>
      /$<CR>n
      /name<CR>/spec<Esc>n
      /name<CR>/<Up><CR>
      3G*
      d/Pod<CR>
      V/name<CR>>
      /name<CR>cwid<Esc>n.
      :%s/web/db/<CR>
      :%s/web/db/gi<CR>
      :%s/a/A<CR>
      :%s/a/A/g<CR>u<C-r>gg
      :set gd<CR>:%s/a/A/<CR>
      :%s/^/# /<CR>
      :%s/$/;/<CR>
      :%s/^\s\+//<CR>
      :%s/\s*$/!/g<CR>
      :%s#repo/nginx#a/b#g<CR>
      :%s/repo\/nginx/a\/b/g<CR>
      :%s/\(\w\+\): \(.*\)/\2=\1/<CR>
      :%s/\v(name|kind): (\w+)/\U\1\E: \u\2/<CR>
      :%s/\<name\>/"&" \& $1/<CR>
      :%s/name: \zs.*/x/<CR>
      :%s/nginx\ze:/httpd/<CR>
      :$s/i.\{-}:/x/<CR>
      :%s/ \{2,3}/_/<CR>
      :%s/[[:upper:]]\l/_/g<CR>
      :%s/[^:/]*$/x/<CR>
      :%s/\%(Pod\|web\)$/x/<CR>
      :%s/\V./_/<CR>
      :s/: /:\r  /<CR>
      :%s/:\n\s*/: /<CR>
      /name<CR>:%s//id/<CR>
      :2s/a/A/<CR>&:&&<CR>
      :2s/a/A/<CR>@:
      jVj:s/a/A/g<CR>
      :%s/a/AA/gc<CR>ynyq
      :%s/a/AA/gc<CR>nagg
      :%s/none/x/e|2d<CR>`,
  },
  {
    name: "typing",
    text: "    a {\n\tb\tc",
    keys: String.raw`
      ox<CR>y<Esc>
      ox<CR>y<Esc>u0
      ox<Esc>.
      2ox<Esc>
      Ox<Esc>
      o<Esc>
      o<CR>x<Esc>
      o<BS>x<Esc>
      o<Tab>x<Tab>y<Esc>
      :set noai<CR>ox<Esc>
      :set si<CR>ox<CR>}<Esc>
      :set paste<CR>o x<CR><Tab>y<Esc>
      :set paste<CR>:set nopaste<CR>ox<Esc>
      :set sts=0 ts=8<CR>o<BS>x<Tab>y<Esc>
      :set sts=4 ts=8 noet<CR>o<Tab><Tab>x<Esc>
      :set sts=4 ts=8 noet<CR>Go<BS>x<Esc>
      :set sts=0 sw=4 sta<CR>o<Tab>x<Tab>y<Esc>
      :set invet<CR>:set et! sw+=1<CR>>>
      :retab<CR>0
      :set ts=8|retab 2<CR>0
      :set noet<CR>:retab!<CR>0`,
  },
  {
    name: "YAML",
    path: "pod.yaml",
    text: POD,
    keys: String.raw`
      jolabels:<CR>app: web<CR>tier: front<Esc>
      Goenv:<CR>- name: A<CR>value: b<CR>- name: C<Esc>
      Goargs:<CR>- a<CR>- b<Esc>
      Go- name: db<CR>image: redis<Esc>
      Goports:<CR><BS>- port: 80<CR>name: http<Esc>
      3GOnamespace: a<Esc>
      3Gonote: |<CR>one<CR>two<Esc>
      :set paste<CR>jo  labels:<CR>    a: b<Esc>`,
  },
  {
    name: "vimrc",
    path: "pod.yaml",
    rc: String.raw`" Comment
      syntax on
      :set nu rnu " Comment
      set ic
        \ pastetoggle=<F3>
      let mapleader = ","
      inoremap jk <esc>
      nnoremap <silent> <leader>d :2,3d<cr>
      nmap <space>s :%s/a b\|web/x/e<CR>
      nnoremap <C-J> :m .+1<CR>
      nnoremap ; :
      vnoremap > >gv
      augroup yaml
        au!
        autocmd FileType json,yaml setlocal sw=4 sts=4
        au BufNewFile,BufRead *.{js,sh} set noic
      augroup END`,
    text: POD,
    keys: String.raw`
      Ajajk>>
      ,d
      0 s
      <C-j>
      ;2d<CR>
      Vj>><Esc>gg
      /POD<CR>
      :set paste<CR>Ajk<Esc>
      :iunmap jk<CR>Ajk<Esc>`,
  },
];

export const CASES = GROUPS.flatMap(({ name, keys: lines, ...file }) =>
  lines.trim().split(/\n */).map((keys) => ({ name: `${name}: ${keys}`, keys, ...file })),
);
